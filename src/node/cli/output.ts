/** Standard output and standard error, one line at a time. Tests pass their own. */
export interface CliOutput {
  readonly out: (line: string) => void;
  readonly err: (line: string) => void;
}
