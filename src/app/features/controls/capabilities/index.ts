export { CapabilityStage } from './capability-stage.js';
