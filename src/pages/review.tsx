import Layout from '@theme/Layout';
import { ReviewPage } from '../components/review/ReviewPage.tsx';

export default function Review() {
  return (
    <Layout
      title="Review"
      description="Spaced-repetition cards on the lessons and exercises you’ve done: review a code change, or answer a short question."
    >
      <ReviewPage />
    </Layout>
  );
}
