import { useState } from 'react';
import encodeQR from 'qr';
import { drillHash, type DrillUrlState } from '../../features/incident-night/url-state.ts';
import { Button } from '../ui/Button.tsx';
import { CopyLinkStatus, copyLink, type CopyLinkResult } from '../ui/CopyLinkStatus.tsx';
import type { DrillHostConfig } from './drillContext.ts';
import styles from './IncidentNight.module.css';

interface JoinDrillInvitationProps {
  readonly position: DrillUrlState;
  readonly isFirst: boolean;
  readonly context: DrillHostConfig;
}

/** A link and QR code for choosing a role. They include the decisions so far, so latecomers can join too. */
export const JoinDrillInvitation = ({ position, isFirst, context }: JoinDrillInvitationProps) => (
  <details open={isFirst} className={styles.invitation}>
    <summary>{isFirst ? 'Invite the rest of the team' : 'Invite someone who’s joining late'}</summary>
    {location.protocol === 'file:' ? (
      <p>Everyone opens this file, chooses the same drill and enters the decisions made so far.</p>
    ) : (
      <RolesLink position={position} file={context.standaloneUrl} />
    )}
    <a href={drillHash({ ...position, seat: 'choice' })} target="_blank" rel="noreferrer">
      Take a role on this device
    </a>
  </details>
);

function RolesLink({
  position,
  file,
}: {
  readonly position: DrillUrlState;
  readonly file: string | undefined;
}) {
  const [copied, setCopied] = useState<CopyLinkResult>();
  const path = location.pathname + drillHash({ ...position, seat: 'choice' });
  return (
    <>
      <div
        role="img"
        aria-label="QR code for joining the drill"
        // The library outputs only SVG shapes, so the URL can't inject markup.
        dangerouslySetInnerHTML={{ __html: encodeQR(location.origin + path, 'svg') }}
      />
      <Button
        onClick={() =>
          void copyLink(() => Promise.resolve(path), 'the list of roles for this drill').then(setCopied)
        }
      >
        Copy the link
      </Button>
      <CopyLinkStatus copied={copied} label="Link for joining the drill" />
      {file && /^(localhost|127\.|\[::1\])/.test(location.host) && (
        <p className={styles.soft}>
          Phones can’t reach this address, because it’s local to your machine. Run{' '}
          <code>npm run serve -- --lan</code>, or send everyone{' '}
          <a href={file} download="incident-night.html">
            the drills as a single HTML file
          </a>
          .
        </p>
      )}
    </>
  );
}
