import * as v from 'valibot';
import { recordOf } from './record-of.ts';
import { notOpened, readHash, writeHash, type HashFormat } from './url-hash.ts';
import { shareHashPrefix } from './share-prefix.ts';

/** A live example's code in the hash of a link: its files as JSON. */
export interface SharedCode {
  /** Title of the live example. */
  readonly example: string;
  /** Virtual path → source, as in `LiveExampleSource`. */
  readonly files: Readonly<Record<string, string>>;
}

const format: HashFormat<SharedCode> = {
  name: shareHashPrefix,
  noun: 'code',
  schema: v.object({
    example: v.string(),
    files: v.pipe(
      recordOf(v.string()),
      v.check((files) => Object.keys(files).length > 0),
    ),
  }),
  instead: 'Download the code and send the file instead.',
};

/** @throws Error with a sentence as its message, when the code is too long for a link */
export const shareHash = ({ example, files }: SharedCode) => writeHash({ example, files }, format);

/**
 * The content of a link.
 * @throws Error with a sentence as its message, when the link is malformed, cut short, damaged, too long, or of
 * another version
 */
export const readShareHash = (hash: string) => readHash(hash, format);

/**
 * The files that the example shows when the link is opened: the lesson's own, replaced by the shared ones.
 * @throws Error with a sentence as its message, when the lesson has no such example, or the example no such file
 */
export function openIn(
  examples: ReadonlyMap<string, Readonly<Record<string, string>>>,
  { example, files }: SharedCode,
): Readonly<Record<string, string>> {
  const own = examples.get(example);
  if (!own)
    throw notOpened(
      format,
      `it belongs to a live example called “${excerpt(example)}”, which this lesson does not have. It may come from a different version of the course.`,
    );
  const unknown = Object.keys(files).find((path) => !Object.hasOwn(own, path));
  if (unknown !== undefined)
    throw notOpened(
      format,
      `it contains a file ${excerpt(unknown.replace(/^\//, ''))}, which the live example “${example}” does not have. It may come from a different version of the course.`,
    );
  return { ...own, ...files };
}

const excerpt = (text: string) => (text.length > 60 ? `${text.slice(0, 60)}…` : text);
