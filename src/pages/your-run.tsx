import Layout from '@theme/Layout';
import { BankReportPage } from '../components/exercise/BankRun/BankReportPage.tsx';

export default function YourRun() {
  return (
    <Layout
      title="Your bank under fault injection"
      description="A report on one simulated run of your bank: the injected faults, what each safeguard prevented, and the final balances."
    >
      <BankReportPage />
    </Layout>
  );
}
