export { RaftName } from './raft-name.js';
export { StageBeyond } from './stage/stage.js';
