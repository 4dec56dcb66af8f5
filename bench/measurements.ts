/** A measured value with its target. */
export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  readonly atMost?: number;
  readonly atLeast?: number;
}

/** CPU time of this process so far in µs, including its helper threads. Other processes don't count. */
export function cpuTimeMicros(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}

/**
 * Returns the CPU time of `work` in µs. The result is at least 1, because ratios divide by it, and some systems count
 * CPU time in ticks of several ms.
 */
export function cpuTimeOf(work: () => unknown): number {
  const before = cpuTimeMicros();
  work();
  return Math.max(1, cpuTimeMicros() - before);
}

/** Returns the median of `rounds` measurements. Extra rounds run first to warm up the compiler. */
export function medianOfRounds(rounds: number, measure: () => number): number {
  const warmUpRounds = Math.ceil(rounds / 3);
  return median(Array.from({ length: warmUpRounds + rounds }, measure).slice(warmUpRounds));
}

export function percentile99(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length * 0.99)] ?? NaN;
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? NaN) + upper) / 2;
}

/** Says what is being measured, with the seconds since the start. The results go to stdout, so this goes to stderr. */
export function reportProgress(activity: string): void {
  console.error(`[${process.uptime().toFixed(0).padStart(4)} s] ${activity}`);
}

/** One line for each value, with its target and whether it is met. */
export function formatMeasurements(measurements: readonly Measurement[]): string {
  const width = Math.max(...measurements.map(({ name }) => name.length));
  return measurements
    .map((measurement) => {
      const { name, value, unit } = measurement;
      return `${name.padEnd(width)}  ${formatValue(value).padStart(9)} ${unit.padEnd(8)} ${formatTarget(measurement)}`.trimEnd();
    })
    .join('\n');
}

function formatValue(value: number): string {
  return value >= 100 ? value.toFixed(0) : value.toFixed(value >= 10 ? 1 : 3);
}

function formatTarget({ value, atMost, atLeast }: Measurement): string {
  if (atMost !== undefined) return `at most ${atMost}: ${value <= atMost ? 'met' : 'MISSED'}`;
  if (atLeast !== undefined) return `at least ${atLeast}: ${value >= atLeast ? 'met' : 'MISSED'}`;
  return '';
}
