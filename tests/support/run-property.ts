import * as fc from 'fast-check';

/** Runs a property, and resolves with the details of the run instead of throwing if it fails. */
export async function runProperty<Inputs>(
  property: fc.Property<Inputs>,
  parameters: Pick<fc.Parameters<Inputs>, 'numRuns' | 'seed'>,
): Promise<fc.RunDetails<Inputs>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<Inputs>>();
  const plugins = [() => ({ onAllRunsComplete: resolve })];
  await fc.assert(property, { ...parameters, noDefaultPlugins: true, plugins });
  return promise;
}
