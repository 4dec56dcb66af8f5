/** Says what is being measured, with the seconds since the start. The results go to stdout, so this goes to stderr. */
export function reportProgress(activity: string): void {
  console.error(`[${process.uptime().toFixed(0).padStart(4)} s] ${activity}`);
}
