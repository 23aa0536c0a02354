import { useEffect, useRef, useState } from 'react';
import { EditorView } from '@codemirror/view';
import type { SourceFiles } from '../../../grading/sandbox/runner-types.ts';
import { onPrint } from './onPrint.ts';
import { highlight } from './prism.ts';
import styles from './code.module.css';

interface PrintedCodeProps {
  readonly files: SourceFiles;
  /** The file that the editor shows. */
  readonly active: string;
}

/** Renders all files in full for printing, because the editor renders only the lines in view. */
export default function PrintedCode({ files, active }: PrintedCodeProps) {
  const container = useRef<HTMLDivElement>(null);
  const [printed, setPrinted] = useState<SourceFiles>();

  useEffect(() => {
    const print = () => {
      const editor = EditorView.findFromDOM(container.current!.parentElement!);
      setPrinted(editor ? { ...files, [active]: editor.state.doc.toString() } : { ...files });
    };
    return onPrint(print, () => setPrinted(undefined));
  }, [files, active]);

  return (
    <div ref={container} className={printed && styles.printed}>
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
