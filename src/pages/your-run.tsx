import Layout from '@theme/Layout';
import { BankRun } from '../components/exercise/BankRun/BankRun.tsx';

export default function YourRun() {
  return (
    <Layout
      title="Your bank under fault injection"
      description="A report on one simulated run of your bank: the injected faults, what each safeguard prevented, and the final balances."
    >
      <BankRun />
    </Layout>
  );
}
