import { useRef, useState, type DragEvent, type ReactNode } from 'react';
import { Button } from './Button.tsx';

type OnFiles = (files: readonly File[]) => unknown;

/**
 * Makes an element a drop target for files.
 *
 * @returns props for the element, which include `data-over` while files are dragged over it
 */
export function useFileDrop(onFiles: OnFiles) {
  const [over, setOver] = useState(false);
  return {
    'data-over': over || undefined,
    onDragOver(event: DragEvent) {
      if (!event.dataTransfer.types.includes('Files')) return;
      event.preventDefault();
      setOver(true);
    },
    onDragLeave: () => setOver(false),
    onDrop(event: DragEvent) {
      event.preventDefault();
      setOver(false);
      void onFiles([...event.dataTransfer.files]);
    },
  };
}

interface FilePickerButtonProps {
  readonly onFiles: OnFiles;
  readonly multiple?: boolean;
  readonly children: ReactNode;
}

/** A button that lets the reader choose JSON files. */
export function FilePickerButton({ onFiles, multiple, children }: FilePickerButtonProps) {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => picker.current?.click()}>{children}</Button>
      <input
        ref={picker}
        type="file"
        accept="application/json,.json"
        multiple={multiple}
        hidden
        onChange={({ target }) => {
          void onFiles([...(target.files ?? [])]);
          target.value = ''; // so that the same file can be chosen again
        }}
      />
    </>
  );
}
