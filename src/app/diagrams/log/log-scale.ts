/** Enlarged logs keep at least this width, and these heights for each row and for the lines around the rows, in em. */
const LEAST_EM = { width: 40, row: 2.8, frame: 3.9 } as const;
const MAX_SCALE = 1.6;
/** The scale changes in steps, so that text keeps its size while a window is resized a little. */
const STEPS_PER_UNIT = 20;

/** Returns the scale for logs that would fit their room `factor` times. They never shrink. */
export const limitLogScale = (factor: number): number =>
  Math.max(1, Math.min(MAX_SCALE, Math.floor(factor * STEPS_PER_UNIT) / STEPS_PER_UNIT));

/** Returns the scale at which the logs fill a room, whose size is in rem. It does not depend on their entries. */
export const logScaleToFill = (width: number, height: number, servers: number): number =>
  limitLogScale(
    Math.min(width / LEAST_EM.width, height / (LEAST_EM.frame + servers * LEAST_EM.row)),
  );
