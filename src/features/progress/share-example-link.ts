import * as v from 'valibot';
import { recordSchema } from './record-schema.ts';
import { unopenedLinkError, decodeUrlHash, encodeUrlHash, type UrlHashFormat } from './url-hash.ts';
import { shareHashPrefix } from './share-hash-prefix.ts';

/** A live example's code in the hash of a link: its files as JSON. */
export interface SharedExampleCode {
  /** Title of the live example. */
  readonly example: string;
  /** Virtual path → source, as in `LiveExampleSource`. */
  readonly files: Readonly<Record<string, string>>;
}

const format: UrlHashFormat<SharedExampleCode> = {
  name: shareHashPrefix,
  noun: 'code',
  schema: v.object({
    example: v.string(),
    files: v.pipe(
      recordSchema(v.string()),
      v.check((files) => Object.keys(files).length > 0),
    ),
  }),
  alternative: 'Download the code and send the file instead.',
};

/**
 * Encodes the code as a URL hash.
 *
 * @throws Error with a message for the learner if it's too long for a link
 */
export const encodeExampleHash = ({ example, files }: SharedExampleCode) =>
  encodeUrlHash({ example, files }, format);

/**
 * Decodes a URL hash.
 *
 * @throws Error with a message for the learner if the link is malformed, truncated, too long or from another
 * version
 */
export const decodeExampleHash = (hash: string) => decodeUrlHash(hash, format);

/**
 * The lesson's files for an example, overridden by the shared ones.
 *
 * @throws Error with a message for the learner if the lesson has no such example, or the example has no such
 * file
 */
export function applySharedCode(
  examples: ReadonlyMap<string, Readonly<Record<string, string>>>,
  { example, files }: SharedExampleCode,
): Readonly<Record<string, string>> {
  const own = examples.get(example);
  if (!own)
    throw unopenedLinkError(
      format,
      `it belongs to a live example called “${excerpt(example)}”, which this lesson does not have. It may come from a different version of the course.`,
    );
  const unknown = Object.keys(files).find((path) => !Object.hasOwn(own, path));
  if (unknown !== undefined)
    throw unopenedLinkError(
      format,
      `it contains a file ${excerpt(unknown.replace(/^\//, ''))}, which the live example “${example}” does not have. It may come from a different version of the course.`,
    );
  return { ...own, ...files };
}

const excerpt = (text: string) => (text.length > 60 ? `${text.slice(0, 60)}…` : text);
