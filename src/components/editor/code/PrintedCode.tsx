import { useEffect, useRef, useState } from 'react';
import { EditorView } from '@codemirror/view';
import type { SourceFiles } from '../../../grading/sandbox/runner-types.ts';
import { onPaper } from './onPaper.ts';
import { highlight } from './prism.ts';
import styles from './code.module.css';

interface PrintedCodeProps {
  readonly files: SourceFiles;
  /** The file that the editor shows. */
  readonly active: string;
}

/** Renders all files in full for printing, because the editor renders only the lines in view. */
export function PrintedCode({ files, active }: PrintedCodeProps) {
  const place = useRef<HTMLDivElement>(null);
  const [printed, setPrinted] = useState<SourceFiles>();

  useEffect(() => {
    const print = () => {
      const editor = EditorView.findFromDOM(place.current!.parentElement!);
      setPrinted(editor ? { ...files, [active]: editor.state.doc.toString() } : { ...files });
    };
    return onPaper(print, () => setPrinted(undefined));
  }, [files, active]);

  return (
    <div ref={place} className={printed && styles.printed}>
      {Object.entries(printed ?? {}).map(([path, code]) => (
        <section key={path} aria-label={path.slice(1)}>
          <p className={styles.file}>{path.slice(1)}</p>
          <pre className={styles.code}>
            <code dangerouslySetInnerHTML={{ __html: highlight(code, path) }} />
          </pre>
        </section>
      ))}
    </div>
  );
}
