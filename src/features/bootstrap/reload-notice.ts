/**
 * Shows a notice with a button to reload. Its markup is already in the page's HTML (src/plugins/site/offline.ts),
 * because a chunk that renders it could be missing too. The notice doesn't take the focus, and can be
 * dismissed.
 */
export function offerReload(message: string, reload = () => location.reload(), label = 'Reload'): void {
  const notice = findNotice();
  const [text, reloadButton, dismissButton] = notice.children as unknown as HTMLElement[];
  notice.hidden = false;
  reloadButton!.textContent = label;
  reloadButton!.onclick = reload;
  dismissButton!.onclick = hideReloadNotice;
  // A live region announces changes, not its first content.
  setTimeout(() => (text!.textContent = message), 100);
}

export const hideReloadNotice = (): void => void (findNotice().hidden = true);

const findNotice = () => document.querySelector<HTMLElement>('[data-reload]')!;
