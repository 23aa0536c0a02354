import { useState } from 'react';
import { loadProgressStore } from '../../../features/progress/load-progress-store.ts';
import { Button } from '../../ui/Button.tsx';
import { downloadProgress } from './downloadProgress.ts';

/** Lets the learner export their work from a page that has crashed. */
export default function ExportProgressAfterCrash() {
  const [message, setMessage] = useState('Your code and its history are still stored in this browser.');
  const save = () =>
    loadProgressStore().then(
      async (store) => setMessage(`Saved as ${await downloadProgress(store)}.`),
      () =>
        setMessage(
          'Your work wasn’t exported because part of this page failed to load. Reload the page and try again.',
        ),
    );
  return (
    <p className="container" role="status">
      {message} <Button onClick={() => void save()}>Export progress</Button>
    </p>
  );
}
