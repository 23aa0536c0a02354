import { useCallback, useRef, useState, type ComponentType } from 'react';
import { loadErrorAdvice } from '../../features/progress/local-server-info.ts';
import { Notice } from '../ui/Notice.tsx';
import { useFocusRecovery } from '../ui/useFocusRecovery.ts';
import { ReplicatedHeadline, type HeadlineText } from './ReplicatedHeadline.tsx';
import styles from './InteractiveIntro.module.css';

const load = (): Promise<ComponentType> =>
  import(/* webpackChunkName: "lockstep-bank" */ './PaymentGame.tsx').then(
    ({ PaymentGame }) => PaymentGame,
    () => LoadError,
  );
const LoadError = () => <Notice role="alert">The demo failed to load. {loadErrorAdvice()}</Notice>;

/**
 * The interactive introduction on the home page: a replicated headline, followed by the payment game, which
 * loads on demand.
 */
export function InteractiveIntro(text: HeadlineText) {
  const container = useRef<HTMLElement>(null);
  const [Bank, setBank] = useState<ComponentType>();
  const begin = useCallback(() => void load().then((loaded) => setBank(() => loaded)), []);
  useFocusRecovery(container);
  return (
    <section ref={container} className={styles.first} aria-label="Interactive introduction">
      {Bank ? <Bank /> : <ReplicatedHeadline {...text} onBegin={begin} onInteract={() => void load()} />}
    </section>
  );
}
