import Mermaid from '@theme-original/Mermaid';

/** Marks the diagram in the static HTML, so that the page hydrates without waiting (first-interaction.ts). */
export default function MarkedMermaid(props: { readonly value: string }) {
  return (
    <div data-mermaid>
      <Mermaid {...props} />
    </div>
  );
}
