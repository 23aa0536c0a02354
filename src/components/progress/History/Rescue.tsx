import { useState } from 'react';
import { loadProgress } from '../../../features/progress/load-progress.ts';
import { Button } from '../../ui/Button.tsx';
import { saveProgress } from './saveProgress.ts';

/** What a page that has crashed can still do for the learner: their work is elsewhere, and must not be lost with it. */
export function Rescue() {
  const [said, say] = useState('Your code and its history are still stored in this browser.');
  const save = () =>
    loadProgress().then(
      (store) => say(`Saved as ${saveProgress(store)}.`),
      () =>
        say(
          'Your work wasn’t exported because part of this page failed to load. Reload the page and try again.',
        ),
    );
  return (
    <p className="container" role="status">
      {said} <Button onClick={() => void save()}>Export progress</Button>
    </p>
  );
}
