/** The strengths of random faults that the page offers. */
export const FAULT_STRENGTHS = { off: 0, light: 0.1, rough: 0.4, storm: 1 } as const;

export type FaultStrengthName = keyof typeof FAULT_STRENGTHS;

/** Names any strength from 0 to 1, because a scenario file or a program can set one that the page does not offer. */
export function nameOfFaultStrength(strength: number): FaultStrengthName {
  if (strength === 0) return 'off';
  if (strength <= 0.2) return 'light';
  return strength <= 0.7 ? 'rough' : 'storm';
}
