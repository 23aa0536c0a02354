import { existsSync, readFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { DurableFile } from './storage.ts';
import { renameWithRetries } from '../../lib/node/busy-file.ts';

/** Opens a file for durable writes, and returns its current contents. */
export async function openDurableFile(
  path: string,
): Promise<{ readonly text: string; readonly file: DurableFile }> {
  const isNew = !existsSync(path);
  const text = isNew ? '' : readFileSync(path, 'utf8');
  let handle = await open(path, 'a');
  // A new file survives a power failure only if its directory is synced too.
  if (isNew) await syncFolder(dirname(path));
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
        // Windows can't replace an open file.
        await handle.close();
        renameWithRetries(fresh, path);
        await syncFolder(dirname(path));
        handle = await open(path, 'a');
      },
    },
  };
}

async function syncFolder(path: string): Promise<void> {
  // Windows can't open a directory, and doesn't need to sync it.
  if (process.platform === 'win32') return;
  const folder = await open(path, 'r');
  await folder.sync();
  await folder.close();
}
