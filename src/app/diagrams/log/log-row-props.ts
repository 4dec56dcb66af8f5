import type { RaftServer } from '../../../core/server/raft-server.js';
import type { LogColumns } from './log-columns.js';
import type { CellHeight } from './row-layout.js';

/** A leader's nextIndex and matchIndex for one follower. A variable that is not drawn is undefined. */
export interface IndexMarks {
  readonly leader: string;
  readonly next: number | undefined;
  readonly match: number | undefined;
}

export interface LogRowProps extends CellHeight {
  readonly server: RaftServer;
  readonly marks: IndexMarks | null;
  /** True if the gap under the row has room for the names of the marks. */
  readonly namesMarks: boolean;
  readonly columns: LogColumns;
  /** The last index that has a column. */
  readonly length: number;
  readonly onOpenFold?: (index: number) => void;
}
