import * as fc from 'fast-check';
import { sampleSize } from './sample.js';
import { SEED } from './seed.js';

fc.configureGlobal({ seed: SEED, numRuns: sampleSize(100) });
