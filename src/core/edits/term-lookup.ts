import { MissingEntryError } from '../raft/missing-entry-error.js';
import { termAt, type Log } from '../raft/node.js';

/** Returns the function behind `log[i].term`. An edited line can pass it any number, even a fraction. */
export const termLookupOf =
  (log: Log) =>
  (index: number): number => {
    try {
      return termAt(log, index);
    } catch (failure) {
      throw new MissingEntryError(failure, index, log);
    }
  };
