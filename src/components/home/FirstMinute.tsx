import { useCallback, useEffect, useRef, useState, type ComponentType } from 'react';
import { useLocation } from '@docusaurus/router';
import { linkedGame } from '../lessons/Puzzle/linked-game.ts';
import { Notice } from '../ui/Notice.tsx';
import { useNextFocus } from '../ui/useNextFocus.ts';
import type { BreakABankProps } from './BreakABank.tsx';
import { Headline } from './Headline.tsx';
import styles from './FirstMinute.module.css';

const load = (): Promise<ComponentType<BreakABankProps>> =>
  import(/* webpackChunkName: "lockstep-bank" */ './BreakABank.tsx').then(
    ({ BreakABank }) => BreakABank,
    () => NotLoaded,
  );
const NotLoaded = () => (
  <Notice role="alert">The demo failed to load. Check your connection and reload the page.</Notice>
);

/** What a visitor does first: break a headline, break a bank, fail to break it, and write the line that protects it. */
export function FirstMinute() {
  const place = useRef<HTMLElement>(null);
  const { hash, pathname } = useLocation();
  const isLinked = linkedGame(hash) !== undefined;
  const [Bank, setBank] = useState<ComponentType<BreakABankProps>>();
  const begin = useCallback(() => void load().then((loaded) => setBank(() => loaded)), []);
  useEffect(() => {
    if (isLinked) begin();
  }, [isLinked, begin]);
  useNextFocus(place);
  return (
    <section ref={place} className={styles.first} aria-label="Interactive introduction">
      {Bank ? <Bank {...{ hash, pathname }} /> : <Headline onBegin={begin} onTouch={() => void load()} />}
    </section>
  );
}
