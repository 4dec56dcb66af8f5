import type { RaftServer } from '../../../core/server/raft-server.js';
import type { LogColumns } from './log-columns.js';

export interface LogRowProps {
  readonly server: RaftServer;
  /** The leader whose matchIndex and nextIndex for this follower are shown under the row. */
  readonly leader: RaftServer | null;
  readonly columns: LogColumns;
  /** The length of the longest log. */
  readonly length: number;
  readonly isTall: boolean;
  readonly onOpenFold?: (index: number) => void;
}
