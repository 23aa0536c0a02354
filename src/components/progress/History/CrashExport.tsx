import { useState } from 'react';
import { loadProgress } from '../../../features/progress/load-progress.ts';
import { Button } from '../../ui/Button.tsx';
import { saveProgress } from './saveProgress.ts';

/** Lets the learner export their work from a page that has crashed. */
export function CrashExport() {
  const [message, setMessage] = useState('Your code and its history are still stored in this browser.');
  const save = () =>
    loadProgress().then(
      (store) => setMessage(`Saved as ${saveProgress(store)}.`),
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
