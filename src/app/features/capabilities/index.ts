export { RaftVariantName } from './raft-name.js';
export { CapabilityStage } from './stage/stage.js';
