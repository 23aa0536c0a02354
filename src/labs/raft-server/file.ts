import { existsSync, readFileSync } from 'node:fs';
import { open, rename, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { File } from './storage.ts';

/** A file on the real disk, and what it holds now. */
export async function openFile(path: string): Promise<{ readonly text: string; readonly file: File }> {
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  let handle = await openToAppend(path);
  return {
    text,
    file: {
      async append(added) {
        await handle.appendFile(added);
        await handle.datasync();
      },
      async replace(all) {
        const fresh = `${path}.new`;
        const next = await open(fresh, 'w');
        await next.writeFile(all);
        await next.sync();
        await next.close();
        // Windows replaces no file that is open.
        await handle.close();
        await rename(fresh, path);
        await syncFolder(dirname(path));
        handle = await open(path, 'a');
      },
    },
  };
}

/** A new file survives a power cut only if its folder is synced too. */
async function openToAppend(path: string): Promise<FileHandle> {
  const isNew = !existsSync(path);
  const handle = await open(path, 'a');
  if (isNew) await syncFolder(dirname(path));
  return handle;
}

async function syncFolder(path: string): Promise<void> {
  // Windows cannot open a folder, and needs no sync of it.
  if (process.platform === 'win32') return;
  const folder = await open(path, 'r');
  await folder.sync();
  await folder.close();
}
