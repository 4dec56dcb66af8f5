import type { RaftServer } from '../../../core/server/raft-server.js';
import type { LogColumns } from './log-columns.js';
import type { CellHeight } from './row-layout.js';

export interface LogRowProps extends CellHeight {
  readonly server: RaftServer;
  /** The leader whose matchIndex and nextIndex for this follower are shown under the row. */
  readonly leader: RaftServer | null;
  readonly columns: LogColumns;
  /** The length of the longest log. */
  readonly length: number;
  readonly onOpenFold?: (index: number) => void;
}
