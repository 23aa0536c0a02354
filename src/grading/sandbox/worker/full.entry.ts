import { grade, testBuiltins } from './grade.ts';
import { listenForJob } from './listen-for-job.ts';

listenForJob(testBuiltins, grade);
