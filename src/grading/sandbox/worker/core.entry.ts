import { listenForJob } from './listen-for-job.ts';

listenForJob();
