import { bring, bringPath, itemsToBring, type Brought } from './migrate-origin.ts';
import { pageJournal } from './read-progress.ts';
import { browserStorage } from './storage.ts';

/**
 * Runs in both pages that src/plugins/canonical-origin.ts sends: at http://127.0.0.1:3000 it sends the work along, and at
 * http://localhost:3000 it merges what has arrived.
 */
const brought = document.getElementById('brought')?.textContent;
if (brought === undefined) leave();
else arrive(JSON.parse(brought!) as Brought);

function leave(): void {
  const site = `http://localhost${location.port && `:${location.port}`}`;
  const path = location.pathname + location.search + location.hash;
  const items = itemsToBring(browserStorage());
  if (!items) return location.replace(site + path);
  const form = document.createElement('form');
  form.method = 'post';
  form.enctype = 'text/plain';
  form.action = site + bringPath;
  const field = document.createElement('input');
  field.name = 'brought';
  field.value = JSON.stringify({ path, items } satisfies Brought);
  form.append(field);
  form.hidden = true;
  document.body.append(form);
  form.submit();
}

function arrive(brought: Brought): void {
  const page = location.origin + brought.path;
  const refused = bring(brought, pageJournal());
  if (!refused) return location.replace(page);
  const say = document.createElement('p');
  say.append(
    `You also have saved work at ${document.referrer}. ${refused.why} `,
    link('Save that work as a file', URL.createObjectURL(new Blob([refused.file])), 'lockstep-progress.json'),
    ', or ',
    link('continue without it', page),
    '.',
  );
  document.body.append(say);
}

function link(text: string, href: string, download?: string): HTMLAnchorElement {
  return Object.assign(document.createElement('a'), {
    textContent: text,
    href,
    ...(download !== undefined && { download }),
  });
}
