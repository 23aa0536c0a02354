import { useState, type KeyboardEvent } from 'react';
import { Announcer } from '../../figures/inspector/Announcer.tsx';
import { Button, ButtonPair } from '../../ui/Button.tsx';
import { most, names, needed, tell, waysWith, type Name, type Places as Servers } from './places.ts';
import { Words } from '../Words/OutcomeCaption.tsx';
import styles from './Places.module.css';

/** Two data centers and a small third site. The reader places servers in them, and clicks a site to make it fail. */
export function Places() {
  const [servers, setServers] = useState<Servers>({ A: 3, B: 2, C: 0 });
  const [burnt, setBurnt] = useState<Name>();
  /** The grid stays empty until the first failure, so that it doesn't give the result away. */
  const [isAsked, setAsked] = useState(false);
  const { headline, why, next } = tell(servers, burnt);
  return (
    <div role="group" className={styles.places} aria-label="Place servers in data centers, and make one fail">
      <Words told={{ headline, sentence: why, next }} />
      <Announcer sentence={isAsked ? `${headline} ${why}` : ''} />
      <div className={styles.map}>
        <div className={styles.street}>
          {names.map((name) => (
            <Building
              key={name}
              {...{ name }}
              count={servers[name]}
              isBurnt={name === burnt}
              onBurn={() => {
                setAsked(true);
                setBurnt(name === burnt ? undefined : name);
              }}
              onPut={(count) => {
                setServers({ ...servers, [name]: count });
                if (count === 0) setBurnt(undefined);
              }}
            />
          ))}
        </div>
        <Ways {...{ servers, isAsked }} onPick={setServers} />
      </div>
    </div>
  );
}

interface BuildingProps {
  readonly name: Name;
  readonly count: number;
  readonly isBurnt: boolean;
  readonly onBurn: () => void;
  readonly onPut: (count: number) => void;
}

function Building({ name, count, isBurnt, onBurn, onPut }: BuildingProps) {
  const isSmall = name === 'C';
  const room = isSmall ? 1 : most;
  return (
    <div className={styles.plot} data-small={isSmall || undefined}>
      <button
        type="button"
        className={styles.building}
        aria-pressed={isBurnt}
        aria-label={`Fire in ${name}, which has ${count} ${count === 1 ? 'server' : 'servers'}`}
        disabled={count === 0}
        onClick={onBurn}
      >
        {isBurnt && (
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path d="M12 1c1 5 7 7 7 14a7 7 0 0 1-14 0c0-3 2-4 2-7c2 1 3 2 3 4c2-3 3-6 2-11z" />
          </svg>
        )}
        {Array.from({ length: room }, (_, nth) => (
          <i key={nth} data-server={nth >= room - count || undefined} />
        ))}
      </button>
      <b>{name}</b>
      <ButtonPair>
        <Button
          aria-label={`Remove a server from ${name}`}
          disabled={count === (isSmall ? 0 : 1)}
          onClick={() => onPut(count - 1)}
        >
          −
        </Button>
        <Button
          aria-label={`Add a server to ${name}`}
          disabled={count === room}
          onClick={() => onPut(count + 1)}
        >
          +
        </Button>
      </ButtonPair>
    </div>
  );
}

interface WaysProps {
  readonly servers: Servers;
  readonly isAsked: boolean;
  readonly onPick: (servers: Servers) => void;
}

/** A grid with one square per placement, labeled with the sites whose loss stops the cluster. */
function Ways({ servers, isAsked, onPick }: WaysProps) {
  const ways = waysWith(servers.C);
  const safe = ways.filter((way) => needed(way).length === 0).length;
  const onKeyDown = (event: KeyboardEvent) => {
    const [right, down] = { ArrowRight: [1, 0], ArrowLeft: [-1, 0], ArrowDown: [0, 1], ArrowUp: [0, -1] }[
      event.key
    ] ?? [0, 0];
    if (!right && !down) return;
    event.preventDefault();
    const within = (count: number) => Math.min(most, Math.max(1, count));
    onPick({ ...servers, A: within(servers.A + right!), B: within(servers.B + down!) });
  };
  return (
    <div className={styles.ways} data-waits={!isAsked || undefined}>
      <span>more servers in A →</span>
      <div
        role="slider"
        tabIndex={0}
        aria-label="Servers in A and B"
        aria-valuemin={1}
        aria-valuemax={most * most}
        aria-valuenow={(servers.B - 1) * most + servers.A}
        aria-valuetext={`${servers.A} in A, ${servers.B} in B: ${stopping(servers)}`}
        className={styles.squares}
        {...{ onKeyDown }}
      >
        {ways.map((way) => {
          const fires = needed(way);
          return (
            <i
              key={`${way.A} ${way.B}`}
              data-fires={fires.length}
              data-own={(way.A === servers.A && way.B === servers.B) || undefined}
              onPointerDown={() => onPick(way)}
            >
              {fires.join('') || '✓'}
            </i>
          );
        })}
      </div>
      <span>↓ more servers in B</span>
      <p>
        Each square is one placement.{' '}
        <span>
          Its letters are the sites whose loss stops the cluster.{' '}
          <b>
            {safe === 0 ? 'None' : safe} of {ways.length} {safe === 0 ? 'survives' : 'survive'} the loss of
            any one site.
          </b>{' '}
          {servers.C === 0 && 'Add a server to C.'}
        </span>
      </p>
    </div>
  );
}

function stopping(servers: Servers): string {
  const fires = needed(servers);
  return fires.length === 0
    ? 'survives the loss of any one site'
    : `losing ${fires.join(' or ')} stops the cluster`;
}
