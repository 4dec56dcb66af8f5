export { RaftVariantName } from './raft-variant-name.js';
export { CapabilityStage } from './stage/capability-stage.js';
