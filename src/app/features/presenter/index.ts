export { goBlack } from './black.js';
export { ClassOrder } from './class-order.js';
export { ClassPlan } from './plan.js';
export { Sign } from './sign.js';
export { openClass, resumeClass } from './teaching.js';
export { WayHome } from './way-home.js';
export { WayOut } from './way-out.js';
