import type { RpcPath } from '../core/raft/messages.js';

/** The names of the RPCs in the papers. They are not translated. */
export const RPC_NAMES: Readonly<Record<RpcPath, string>> = {
  '/request_vote': 'RequestVote',
  '/append_entries': 'AppendEntries',
  '/pre_vote': 'PreVote',
  '/timeout_now': 'TimeoutNow',
  '/install_snapshot': 'InstallSnapshot',
};
