import type { TypeProblem } from '../verdict/type-problems.ts';
import type { SourceFiles } from '../compiler/compile-program.ts';
import type {
  InMemoryLanguageService,
  Completions,
  DefinitionLocation,
  HoverInfo,
} from './language-service.ts';

interface CursorPosition {
  readonly files: SourceFiles;
  readonly path: string;
  readonly offset: number;
}

/**
 * The parameters of each kind of request to the language worker. Every request includes the current files.
 */
export interface LanguageRequestParams {
  readonly diagnose: { readonly files: SourceFiles };
  readonly hover: CursorPosition;
  /**
   * `typed` is the character that triggered the request. It's absent if the user invoked completion
   * explicitly.
   */
  readonly complete: CursorPosition & { readonly typed?: string };
  readonly describe: CursorPosition & { readonly label: string };
  readonly definition: CursorPosition;
}

export type LanguageRequestKind = keyof LanguageRequestParams;

export interface LanguageResponses {
  /** Path → its problems, for every file. */
  readonly diagnose: Readonly<Record<string, readonly TypeProblem[]>>;
  readonly hover: HoverInfo | undefined;
  readonly complete: Completions | undefined;
  readonly describe: Omit<HoverInfo, 'from' | 'to'> | undefined;
  readonly definition: DefinitionLocation | undefined;
}

/** A request message. The response has the same `id`. */
export type LanguageRequest = {
  [K in LanguageRequestKind]: {
    readonly id: number;
    readonly ask: K;
    readonly question: LanguageRequestParams[K];
  };
}[LanguageRequestKind];

export type LanguageWorkerMessage =
  | { readonly say: 'ready' }
  | { readonly say: 'answer'; readonly id: number; readonly answer: LanguageResponses[LanguageRequestKind] }
  | { readonly say: 'failed'; readonly id: number; readonly message: string };

export function handleLanguageRequest(
  checker: InMemoryLanguageService,
  request: LanguageRequest,
): LanguageResponses[LanguageRequestKind] {
  const { files } = request.question;
  switch (request.ask) {
    case 'diagnose':
      return Object.fromEntries(Object.keys(files).map((path) => [path, checker.diagnose(files, path)]));
    case 'complete':
      return checker.complete(files, request.question.path, request.question.offset, request.question.typed);
    case 'describe':
      return checker.describe(files, request.question.path, request.question.offset, request.question.label);
    default:
      return checker[request.ask](files, request.question.path, request.question.offset);
  }
}
