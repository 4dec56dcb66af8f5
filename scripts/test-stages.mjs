/** Decides which stages of `npm run test:all` run. Each stage is an npm script. */

const QUICK_SCRIPTS = ['typecheck', 'lint', 'test'];
const SLOW_SCRIPTS = ['test:slow', 'test:browser'];

/** @typedef {{ name: string, hasPassed: boolean, ms: number }} Stage */

/**
 * Runs all quick stages, and then all slow stages if the quick ones have passed.
 * @param {(script: string) => number | null} runScript Returns the exit code, or null if a signal ended the script.
 * @returns {{ stages: Stage[], scriptsNotRun: readonly string[] }}
 */
export function runStages(runScript) {
  /** @returns {Stage} */
  function runStage(/** @type {string} */ name) {
    const start = performance.now();
    return { name, hasPassed: runScript(name) === 0, ms: performance.now() - start };
  }
  const quick = QUICK_SCRIPTS.map(runStage);
  return quick.every(({ hasPassed }) => hasPassed)
    ? { stages: [...quick, ...SLOW_SCRIPTS.map(runStage)], scriptsNotRun: [] }
    : { stages: quick, scriptsNotRun: SLOW_SCRIPTS };
}
