import { useEffect, useId, useRef } from 'react';
import { Field } from './Field.tsx';

/** The result of copying a link. */
export interface CopyLinkResult {
  readonly message: string;
  /** Present if the browser blocked the clipboard, so that the reader can copy it by hand. */
  readonly link?: string;
}

/**
 * Copies a link to the clipboard. Never rejects.
 *
 * @param makePath returns the link without its origin. If it throws, the error's message is shown to the
 * reader.
 * @param description what the recipient will see, such as “this card”
 */
export async function copyLink(
  makePath: () => Promise<string>,
  description: string,
): Promise<CopyLinkResult> {
  let link: string;
  try {
    link = location.origin + (await makePath());
  } catch (error) {
    return { message: (error as Error).message };
  }
  try {
    await navigator.clipboard.writeText(link);
    return { message: `Link copied. Anyone who opens it sees ${description}.` };
  } catch {
    return {
      message: 'The browser blocked access to the clipboard. Copy the link from the field below.',
      link,
    };
  }
}

/** Shows the result, and the link if the reader has to copy it by hand. */
export function CopyLinkStatus({
  copied,
  label,
  className,
}: {
  readonly copied: CopyLinkResult | undefined;
  readonly label: string;
  readonly className?: string;
}) {
  const field = useId();
  const status = useRef<HTMLParagraphElement>(null);
  const fallback = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (copied) (fallback.current ?? status.current)!.scrollIntoView({ block: 'nearest' });
  }, [copied]);
  return (
    <>
      <p ref={status} role="status" className={className}>
        {copied?.message}
      </p>
      {copied?.link !== undefined && (
        <p ref={fallback} className={className}>
          <label htmlFor={field}>{label}</label>
          <Field id={field} readOnly value={copied.link} onFocus={({ target }) => target.select()} />
        </p>
      )}
    </>
  );
}
