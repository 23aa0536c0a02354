import { randomBytes } from 'node:crypto';
import { constants } from 'node:fs';
import { access, lstat, mkdir, open, rename, rm, writeFile, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { answerFile } from '../../grading/verdict/answer-file.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { HttpError } from './http-error.ts';

/** Far larger than any exercise. */
export const sizeLimit = 512 * 1024;
export const tooLarge = () =>
  new HttpError(413, `The code is larger than ${sizeLimit / 1024} kB, so it was not written.`);

/** The files in one folder, as `<folder>/<chapter>/<exercise>.ts`, or `.scenario` for a hunt. The caller must check the id. */
export function exerciseFiles(folder: string) {
  const pathOf = (id: ExerciseId) => `${folder}/${answerFile(id)}`;
  const turns = new Map<ExerciseId, Promise<unknown>>();

  /**
   * Runs tasks one after the other: the file that a write has checked must still be the same when the write replaces
   * it.
   */
  function inTurn<T>(id: ExerciseId, task: () => Promise<T>): Promise<T> {
    const turn = (turns.get(id) ?? Promise.resolve()).then(task, task);
    turns.set(id, turn);
    return turn;
  }

  async function readRaw(id: ExerciseId): Promise<Buffer | undefined> {
    await refuseDetours(folder, id);
    let file: FileHandle;
    try {
      file = await open(pathOf(id), constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0));
    } catch (error) {
      if (codeOf(error) === 'ENOENT') return undefined;
      throw inWords(error, id);
    }
    try {
      if ((await file.stat()).size > sizeLimit) {
        throw new HttpError(
          413,
          `${shown(id)} is larger than ${sizeLimit / 1024} kB, which is too large to open in the editor.`,
        );
      }
      return await file.readFile();
    } finally {
      await file.close();
    }
  }

  return {
    /** A value that changes when the file does, and needs only one look at the disk. */
    async signature(id: ExerciseId): Promise<string> {
      try {
        const { ino, size, mtimeNs, ctimeNs } = await lstat(pathOf(id), { bigint: true });
        return [ino, size, mtimeNs, ctimeNs].join(' ');
      } catch {
        return 'missing';
      }
    },

    /**
     * The text, with line ends normalised to \n; undefined if there is no file.
     *
     * @throws HttpError for a link, a folder, or a file that is too large or is not text
     */
    read: async (id: ExerciseId): Promise<string | undefined> => textOf(await readRaw(id), id),

    /**
     * Replaces the whole file or nothing: every reader finds either the old text or the new one, even after a crash.
     *
     * @param mayReplace tells whether the writer has seen this text there; undefined if there is no file
     * @returns false if the file has another text, and was not changed
     * @throws HttpError as `read` does, and for a file that must not be written
     */
    write: (
      id: ExerciseId,
      code: string,
      mayReplace: (text: string | undefined) => boolean,
    ): Promise<boolean> =>
      inTurn(id, async () => {
        if (Buffer.byteLength(code) > sizeLimit) throw tooLarge();
        const path = pathOf(id);
        const old = await readRaw(id);
        const text = textOf(old, id);
        if (text === code) return true;
        if (!mayReplace(text)) return false;
        try {
          if (old) await access(path, constants.W_OK); // rename ignores the file's own permissions
          else await mkdir(dirname(path), { recursive: true });
          const mode = old ? (await lstat(path)).mode & 0o777 : 0o644;
          const ready = `${dirname(path)}/.${randomBytes(6).toString('hex')}.tmp`;
          try {
            await writeFile(ready, likeBefore(code, old), { flag: 'wx', mode, flush: true });
            if (textOf(await readRaw(id), id) !== text) return false;
            await rename(ready, path);
          } finally {
            await rm(ready, { force: true });
          }
          await sync(dirname(path));
          return true;
        } catch (error) {
          throw inWords(error, id);
        }
      }),
  };
}

const shown = (id: ExerciseId, path = answerFile(id)) => `exercises/${path}`;

const codeOf = (error: unknown) => (error as NodeJS.ErrnoException).code;

/**
 * A link would let the page write to any place, so links are refused: for the file, and for every folder in its path.
 */
async function refuseDetours(folder: string, id: ExerciseId): Promise<void> {
  const chapter = id.split('/')[0]!;
  const file = `${folder}/${answerFile(id)}`;
  for (const path of [folder, `${folder}/${chapter}`, file]) {
    const stat = await lstat(path).catch((error: unknown) => {
      if (codeOf(error) === 'ENOENT') return undefined;
      throw inWords(error, id);
    });
    if (!stat) return;
    const isFile = path === file;
    const name = isFile ? shown(id) : path === folder ? 'exercises' : shown(id, chapter);
    if (stat.isSymbolicLink()) {
      throw new HttpError(
        403,
        `${name} is a symbolic link, which the page does not follow. Replace the link with its target.`,
      );
    }
    if (isFile ? !stat.isFile() : !stat.isDirectory()) {
      throw new HttpError(403, `${name} is not a ${isFile ? 'file' : 'folder'}, so the editor can’t use it.`);
    }
  }
}

const byteOrderMark = '\uFEFF';

/** Gives a text the line ends and the byte order mark of the file that it replaces. */
function likeBefore(code: string, old: Buffer | undefined): string {
  const text = old?.includes('\r\n') ? code.replaceAll('\n', '\r\n') : code;
  return old?.indexOf(byteOrderMark) === 0 ? byteOrderMark + text : text;
}

function textOf(bytes: Buffer | undefined, id: ExerciseId): string | undefined {
  try {
    return bytes && new TextDecoder('utf-8', { fatal: true }).decode(bytes).replaceAll('\r\n', '\n');
  } catch {
    throw new HttpError(422, `${shown(id)} is not UTF-8 text. Save it as UTF-8 in your editor.`);
  }
}

/**
 * Flushes a file, or a rename in a folder, to the disk, so that it survives a power failure, if the system supports
 * that.
 */
async function sync(path: string): Promise<void> {
  const handle = await open(path).catch(() => undefined);
  await handle?.sync().catch(() => {});
  await handle?.close();
}

function inWords(error: unknown, id: ExerciseId): unknown {
  switch (codeOf(error)) {
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return new HttpError(403, `${shown(id)} cannot be read or written. Check its permissions.`);
    case 'ENOSPC':
    case 'EDQUOT':
      return new HttpError(507, `The disk is full, so ${shown(id)} was not changed.`);
    case 'ELOOP':
      return new HttpError(403, `${shown(id)} is a symbolic link, which the page does not follow.`);
    default:
      return error;
  }
}
