import * as v from 'valibot';
import { maxFileSize } from '../progress/max-file-size.ts';
import { parseProgressFile, InvalidProgressError } from '../progress/progress-file.ts';
import { recordSchema } from '../progress/record-schema.ts';
import { maxMemberNameLength, teamMemberFromProgress, type TeamMember } from './member.ts';

/** @returns the member, or a message that says why the file can't be read */
export async function readMemberFile(
  file: Pick<File, 'name' | 'size' | 'text'>,
): Promise<TeamMember | string> {
  if (file.size > maxFileSize)
    return `${file.name}: The file is larger than ${maxFileSize / 1e6} MB, so it isn’t a team file. Ask the sender to export it again.`;
  try {
    return parseMemberFile(file.name, await file.text());
  } catch (error) {
    const why =
      error instanceof InvalidProgressError
        ? error.message
        : 'The browser couldn’t read it. Try selecting it again.';
    // The message can quote a key from the file.
    return `${file.name}: ${why.slice(0, 250)}`;
  }
}

/**
 * Parses a team file, or extracts the same data from a full progress file.
 *
 * @param file the file's name, which a progress file uses as the member's name
 * @throws InvalidProgressError with a message for the learner
 */
export function parseMemberFile(file: string, text: string): TeamMember {
  if (!/"format":\s*"lockstep-team"/.test(text.slice(0, 200)))
    return teamMemberFromProgress(
      file.replace(/\.json$/i, '').slice(0, maxMemberNameLength),
      parseProgressFile(text),
    );
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new InvalidProgressError('The file is incomplete. Ask the sender to export it again.');
  }
  const read = v.safeParse(schema, value);
  if (read.success) return read.output;
  if ((value as { readonly version?: number }).version !== 1)
    throw new InvalidProgressError(
      'This file is from a newer version of the course. Open it in that version.',
    );
  if (read.issues[0].type === 'max_length')
    throw new InvalidProgressError(
      `The name is longer than ${maxMemberNameLength} characters. Ask for a file with a shorter name.`,
    );
  const where = read.issues[0].path?.map(({ key }) => String(key)).join(' › ') ?? 'the top level';
  throw new InvalidProgressError(`The file is damaged at ${where}. Ask the sender to export it again.`);
}

const schema = v.object({
  format: v.literal('lockstep-team'),
  version: v.literal(1),
  name: v.pipe(v.string(), v.maxLength(maxMemberNameLength)),
  solved: v.array(v.string()),
  stops: recordSchema(v.array(v.string())),
  answers: recordSchema(v.string()),
  cards: recordSchema(v.boolean()),
}) satisfies v.GenericSchema<unknown, TeamMember>;
