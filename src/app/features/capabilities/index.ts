export { CapabilityStage } from './stage/capability-stage.js';
