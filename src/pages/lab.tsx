import Layout from '@theme/Layout';
import { LabPage } from '../components/cluster-lab/LabPage.tsx';

export default function ClusterLab() {
  return (
    <Layout
      title="Cluster lab"
      description="Simulate a Raft cluster: crash servers, cut links, rewind, and compare runs."
    >
      <LabPage />
    </Layout>
  );
}
