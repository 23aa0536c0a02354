import { loadErrorAdvice } from '../../features/progress/local-server-info.ts';
import { Panel } from '../ui/Panel.tsx';
import styles from './ClusterLab.module.css';

/** Shown until the lab has loaded, and permanently if scripts are disabled. */
export function LabPlaceholder() {
  return (
    <Panel className={styles.waiting}>
      The cluster lab simulates Raft servers, their logs and the messages between them. It requires
      JavaScript.
    </Panel>
  );
}

export function LabLoadError() {
  return (
    <Panel className={styles.waiting} role="alert">
      The lab didn’t load. {loadErrorAdvice()}
    </Panel>
  );
}
