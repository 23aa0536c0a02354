import Layout from '@theme/Layout';
import { IncidentNightPage } from '../components/incident-night/IncidentNightPage.tsx';

export default function IncidentNight() {
  return (
    <Layout
      title="Incident drill"
      description="Practice incident response as a team on a simulated Raft cluster, with five roles and seven decisions."
    >
      <IncidentNightPage />
    </Layout>
  );
}
