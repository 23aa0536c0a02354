import {
  importMigratedWork,
  originMigrationEndpoint,
  itemsToMigrate,
  type MigrationPayload,
} from './migrate-origin.ts';
import { sharedVersionedStore } from './read-progress.ts';
import { browserStorage } from './storage.ts';

/**
 * Runs in both pages that src/plugins/canonical-origin.ts serves. At http://127.0.0.1:3000 it posts the
 * stored work to http://localhost:3000, where it merges it.
 */
const payload = document.getElementById('brought')?.textContent;
if (payload === undefined) sendWork();
else receiveWork(JSON.parse(payload!) as MigrationPayload);

function sendWork(): void {
  const site = `http://localhost${location.port && `:${location.port}`}`;
  const path = location.pathname + location.search + location.hash;
  const items = itemsToMigrate(browserStorage());
  if (!items) return location.replace(site + path);
  const form = document.createElement('form');
  form.method = 'post';
  form.enctype = 'text/plain';
  form.action = site + originMigrationEndpoint;
  const field = document.createElement('input');
  field.name = 'brought';
  field.value = JSON.stringify({ path, items } satisfies MigrationPayload);
  form.append(field);
  form.hidden = true;
  document.body.append(form);
  form.submit();
}

function receiveWork(payload: MigrationPayload): void {
  const page = location.origin + payload.path;
  const failure = importMigratedWork(payload, sharedVersionedStore());
  if (!failure) return location.replace(page);
  const message = document.createElement('p');
  message.append(
    `You also have saved work at ${document.referrer}. ${failure.why} `,
    link('Save that work as a file', URL.createObjectURL(new Blob([failure.file])), 'lockstep-progress.json'),
    ', or ',
    link('continue without it', page),
    '.',
  );
  document.body.append(message);
}

function link(text: string, href: string, download?: string): HTMLAnchorElement {
  return Object.assign(document.createElement('a'), {
    textContent: text,
    href,
    ...(download !== undefined && { download }),
  });
}
