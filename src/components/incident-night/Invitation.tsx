import { useState } from 'react';
import encodeQR from 'qr';
import { hashOf, type DrillPosition } from '../../features/incident-night/url-state.ts';
import { Button } from '../ui/Button.tsx';
import { CopiedLink, copyLink, type Copied } from '../ui/CopiedLink.tsx';
import type { Around } from './shown.ts';
import styles from './IncidentNight.module.css';

interface InvitationProps {
  readonly place: DrillPosition;
  readonly isFirst: boolean;
  readonly around: Around;
}

/** A link to the roles, with all decisions so far: so it also serves somebody who comes late. */
export const Invitation = ({ place, isFirst, around }: InvitationProps) => (
  <details open={isFirst} className={styles.invitation}>
    <summary>{isFirst ? 'Invite the rest of the team' : 'Invite someone who’s joining late'}</summary>
    {location.protocol === 'file:' ? (
      <p>Everyone opens this file, chooses the same drill and enters the decisions made so far.</p>
    ) : (
      <RolesLink place={place} file={around.file} />
    )}
    <a href={hashOf({ ...place, seat: 'choice' })} target="_blank" rel="noreferrer">
      Take a role on this device
    </a>
  </details>
);

function RolesLink({ place, file }: { readonly place: DrillPosition; readonly file: string | undefined }) {
  const [copied, setCopied] = useState<Copied>();
  const path = location.pathname + hashOf({ ...place, seat: 'choice' });
  return (
    <>
      <div
        role="img"
        aria-label="QR code for joining the drill"
        // The library makes nothing but squares out of the address.
        // oxlint-disable-next-line react/no-danger
        dangerouslySetInnerHTML={{ __html: encodeQR(location.origin + path, 'svg') }}
      />
      <Button
        onClick={() =>
          void copyLink(() => Promise.resolve(path), 'the list of roles for this drill').then(setCopied)
        }
      >
        Copy the link
      </Button>
      <CopiedLink copied={copied} label="Link for joining the drill" />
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
