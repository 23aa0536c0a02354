import { incidents } from '../../systems/incident/index.ts';
import { drillHash } from '../../features/incident-night/url-state.ts';
import type { DrillHostConfig } from './drillContext.ts';
import styles from './IncidentNight.module.css';

export const DrillPicker = ({ standaloneUrl: file }: DrillHostConfig) => (
  <>
    <h1 tabIndex={-1}>Incident drill</h1>
    <p className={styles.lead}>
      Practice incident response as a team. A five-server cluster stores a bank’s payments, and something is
      wrong. Each of you sees only part of the system. Work together to find the cause, and keep as many
      payments as you can from failing.
    </p>
    <ol className={styles.nights}>
      {incidents.map((incident) => (
        <li key={incident.id}>
          <a href={drillHash({ night: incident, decided: [], seat: 'screen' })}>
            <b>{incident.title}</b>
            <span>
              {incident.clock}. {incident.call}
            </span>
          </a>
        </li>
      ))}
    </ol>
    <h2>How it works</h2>
    <ol className={styles.steps}>
      <li>
        <b>Open a drill on a shared screen.</b> One person is the incident commander, who makes the decisions
        and sees only that screen.
      </li>
      <li>
        <b>Everyone else takes a role on a phone or laptop:</b> customer support, disks, network, servers or
        the runbook. In a small team, take several roles each. In a large one, share them. If you’re on your
        own, show all roles on the main screen.
      </li>
      <li>
        <b>Describe what you see, but don’t show your screen.</b> After 90 seconds, the commander makes a
        decision, and everyone enters it on their own device.
      </li>
    </ol>
    <p className={styles.soft}>
      The drill isn’t scripted: it runs the course’s Raft simulator, so you see the effects of whatever you
      decide. Allow 15 minutes for a drill and 10 for the debrief. You don’t need to know Raft.
    </p>
    {file && <StandaloneDownload file={file} />}
  </>
);

/** A download link, for a team that runs the course on only one machine. */
const StandaloneDownload = ({ file }: { readonly file: string }) => (
  <p className={styles.soft}>
    If phones can’t reach this site, send everyone{' '}
    <a href={file} download="incident-night.html">
      the drills as a single HTML file
    </a>
    . It works offline in any browser.
  </p>
);
