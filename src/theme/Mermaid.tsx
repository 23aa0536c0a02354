import Mermaid from '@theme-original/Mermaid';

export default function AnchoredMermaid(props: { readonly value: string }) {
  return (
    <div data-mermaid ref={returnToAnchorOnRender}>
      <Mermaid {...props} />
    </div>
  );
}

/** A diagram appears after the browser has scrolled to a link's section, and can push that out of view. */
function returnToAnchorOnRender(diagram: HTMLDivElement) {
  const observer = new MutationObserver(() => {
    observer.disconnect();
    document.getElementById(decodeURIComponent(location.hash.slice(1)))?.scrollIntoView();
  });
  observer.observe(diagram, { childList: true });
  return () => observer.disconnect();
}
