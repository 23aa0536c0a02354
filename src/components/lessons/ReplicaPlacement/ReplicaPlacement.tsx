import { useState, type KeyboardEvent } from 'react';
import { Announcer } from '../../figures/inspector/Announcer.tsx';
import { Button, JoinedButtonPair } from '../../ui/Button.tsx';
import {
  maxServersPerSite,
  siteNames,
  sitesWhoseLossBreaksQuorum,
  describeSiteFailureOutcome,
  allPlacements,
  type SiteName,
  type ServerPlacement,
} from './placement.ts';
import styles from './ReplicaPlacement.module.css';

/** Two data centers and a small third site. The reader places servers in them, and clicks a site to make it fail. */
export function ReplicaPlacement() {
  const [servers, setServers] = useState<ServerPlacement>({ A: 3, B: 2, C: 0 });
  const [failedSite, setFailedSite] = useState<SiteName>();
  /** The grid stays empty until the first failure, so that it doesn't give the result away. */
  const [isRevealed, setRevealed] = useState(false);
  const outcome = describeSiteFailureOutcome(servers, failedSite);
  return (
    <div role="group" className={styles.places} aria-label="Place servers in sites, and make one fail">
      <div className={styles.words}>
        <p className={styles.headline}>{outcome.headline}</p>
        <p>
          {outcome.description} <b>{outcome.next}</b>
        </p>
      </div>
      <Announcer message={isRevealed ? `${outcome.headline} ${outcome.description}` : ''} />
      <div className={`ls-figure-frame ${styles.map}`}>
        <div className={styles.sites}>
          {siteNames.map((name) => (
            <Site
              key={name}
              {...{ name }}
              count={servers[name]}
              hasFailed={name === failedSite}
              onToggleFailure={() => {
                setRevealed(true);
                setFailedSite(name === failedSite ? undefined : name);
              }}
              onCountChange={(count) => {
                setServers({ ...servers, [name]: count });
                if (count === 0) setFailedSite(undefined);
              }}
            />
          ))}
        </div>
        <PlacementGrid {...{ servers, isRevealed }} onPick={setServers} />
      </div>
    </div>
  );
}

interface SiteProps {
  readonly name: SiteName;
  readonly count: number;
  readonly hasFailed: boolean;
  readonly onToggleFailure: () => void;
  readonly onCountChange: (count: number) => void;
}

/** Otherwise Firefox keeps a button enabled after a reload. React's types lack this attribute for buttons. */
const notRestored = { autoComplete: 'off' };

function Site({ name, count, hasFailed, onToggleFailure, onCountChange }: SiteProps) {
  const isSmall = name === 'C';
  const capacity = isSmall ? 1 : maxServersPerSite;
  return (
    <div className={styles.site}>
      <button
        type="button"
        className={`clean-btn ${styles.servers}`}
        aria-pressed={hasFailed}
        disabled={count === 0}
        {...notRestored}
        onClick={onToggleFailure}
      >
        <b>Site {name}</b>{' '}
        {Array.from({ length: count }, (_, index) => (
          <i key={index} className="ls-server" data-status={hasFailed ? 'down' : undefined} aria-hidden>
            {name}
            {index + 1}
          </i>
        ))}
        <span>{hasFailed ? `${count} down` : `${count} ${count === 1 ? 'server' : 'servers'}`}</span>
      </button>
      <JoinedButtonPair>
        <Button
          aria-label={`Remove a server from ${name}`}
          disabled={count === (isSmall ? 0 : 1)}
          {...notRestored}
          onClick={() => onCountChange(count - 1)}
        >
          −
        </Button>
        <Button
          aria-label={`Add a server to ${name}`}
          disabled={count === capacity}
          {...notRestored}
          onClick={() => onCountChange(count + 1)}
        >
          +
        </Button>
      </JoinedButtonPair>
    </div>
  );
}

interface PlacementGridProps {
  readonly servers: ServerPlacement;
  readonly isRevealed: boolean;
  readonly onPick: (servers: ServerPlacement) => void;
}

/** A grid with one square per placement, labeled with the sites whose loss stops the cluster. */
function PlacementGrid({ servers, isRevealed, onPick }: PlacementGridProps) {
  const placements = allPlacements(servers.C);
  const safe = placements.filter((placement) => sitesWhoseLossBreaksQuorum(placement).length === 0).length;
  const onKeyDown = (event: KeyboardEvent) => {
    const [right, down] = { ArrowRight: [1, 0], ArrowLeft: [-1, 0], ArrowDown: [0, 1], ArrowUp: [0, -1] }[
      event.key
    ] ?? [0, 0];
    if (!right && !down) return;
    event.preventDefault();
    const clamp = (count: number) => Math.min(maxServersPerSite, Math.max(1, count));
    onPick({ ...servers, A: clamp(servers.A + right!), B: clamp(servers.B + down!) });
  };
  return (
    <div className={styles.placements} data-unrevealed={!isRevealed || undefined}>
      <b>All placements</b>
      <span>Columns: servers in A. Rows: in B.</span>
      <div
        role="slider"
        tabIndex={0}
        aria-label="Servers in A and B"
        aria-valuemin={1}
        aria-valuemax={maxServersPerSite * maxServersPerSite}
        aria-valuenow={(servers.B - 1) * maxServersPerSite + servers.A}
        aria-valuetext={`${servers.A} in A, ${servers.B} in B: ${describeRisk(servers)}`}
        className={styles.squares}
        {...{ onKeyDown }}
      >
        {placements.map((placement) => {
          const critical = sitesWhoseLossBreaksQuorum(placement);
          return (
            <i
              key={`${placement.A} ${placement.B}`}
              className="ls-cell"
              data-state={!isRevealed ? 'empty' : critical.length === 0 ? 'committed' : 'wrong'}
              data-column={placement.B === 1 ? placement.A : undefined}
              data-row={placement.A === 1 ? placement.B : undefined}
              data-own={(placement.A === servers.A && placement.B === servers.B) || undefined}
              onPointerDown={() => onPick(placement)}
            >
              {critical.join('') || '✓'}
            </i>
          );
        })}
      </div>
      <p>
        Yours is outlined. {!isRevealed && 'Make a site fail to see which ones survive.'}{' '}
        <span>
          The letters are the sites whose loss stops the cluster.{' '}
          <b>
            {safe === 0 ? 'None' : safe} of {placements.length} {safe === 0 ? 'survives' : 'survive'} the loss
            of any one site.
          </b>{' '}
          {servers.C === 0 && 'Add a server to C.'}
        </span>
      </p>
    </div>
  );
}

function describeRisk(servers: ServerPlacement): string {
  const critical = sitesWhoseLossBreaksQuorum(servers);
  return critical.length === 0
    ? 'survives the loss of any one site'
    : `losing ${critical.join(' or ')} stops the cluster`;
}
