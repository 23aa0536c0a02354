/**
 * Offers to reload the page, in the notice that waits at the end of its HTML (src/plugins/offline.ts): a script that
 * draws one may be gone itself. The notice takes no focus, and the reader can dismiss it.
 */
export function offerReload(sentence: string, reload = () => location.reload()): void {
  const notice = document.querySelector<HTMLElement>('[data-reload]')!;
  const [text, now, later] = notice.children as unknown as HTMLElement[];
  notice.hidden = false;
  now!.onclick = reload;
  later!.onclick = () => void (notice.hidden = true);
  // A live region announces changes, not its first content.
  setTimeout(() => (text!.textContent = sentence), 100);
}
