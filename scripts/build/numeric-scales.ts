import type { Plugin } from 'vite';

/** Returns the code of a module's exports that throw when they are called. */
const unsupported = (names: string): string => `
  function fail() {
    throw new TypeError('This build has only numeric scales: see numeric-scales.ts.');
  }
  export { ${names.replaceAll(/\w+/g, 'fail as $&')} };`;

/** For two imports of d3-scale, the modules that replace them. */
const REPLACEMENTS: Readonly<Record<string, string>> = {
  'd3-interpolate': `
    export const interpolateNumber = (a, b) => (t) => a * (1 - t) + b * t;
    export const interpolate = (a, b) => (typeof b === 'number' ? interpolateNumber(a, b) : fail());
    ${unsupported('interpolateRound, piecewise')}`,
  'd3-format': unsupported(
    'format, formatPrefix, formatSpecifier, precisionFixed, precisionPrefix, precisionRound',
  ),
};

const PREFIX = '\0numeric-scales:';

/**
 * Builds d3's scales without their support for colours, dates, strings, rounding and tick labels. The page's scales map numbers
 * to numbers, but the bundler cannot tell, and would put that code in the first download.
 */
export const numericScalesPlugin: Plugin = {
  name: 'numeric-scales',
  apply: 'build',
  enforce: 'pre',
  resolveId: (id, importer) =>
    id in REPLACEMENTS && importer?.includes('/d3-scale/') ? PREFIX + id : null,
  load: (id) => (id.startsWith(PREFIX) ? REPLACEMENTS[id.slice(PREFIX.length)] : null),
};
