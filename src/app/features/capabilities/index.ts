export { RaftVariantName } from './raft-variant-name.js';
export { CapabilityStage } from './stage/capability-stage.js';
export { ClusterSetupForm } from './cluster-setup.js';
