import type { Props } from '@theme/Details';

/** Replaces the theme's collapsible with the native `<details>`, styled in src/css/custom.css. */
export default function Details({ summary, children, ...props }: Props) {
  return (
    <details {...props}>
      {typeof summary === 'string' ? <summary>{summary}</summary> : summary}
      {children}
    </details>
  );
}
