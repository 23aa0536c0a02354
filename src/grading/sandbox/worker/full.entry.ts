import { grade, testSuiteBuiltinModules } from './grade.ts';
import { listenForJob } from './listen-for-job.ts';

listenForJob(testSuiteBuiltinModules, grade);
