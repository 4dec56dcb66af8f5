/** Limits the number of nodes that run at once. After an attempt has thrown, all later ones throw the same error. */
export class AttemptQueue {
  readonly #limit: number;
  readonly #waiting: { readonly places: number; readonly start: () => void }[] = [];
  #taken = 0;
  #failure: { readonly error: unknown } | null = null;

  constructor(limit: number) {
    this.#limit = limit;
  }

  async run<T>(attempt: () => Promise<T>, { isAlone }: { isAlone: boolean }): Promise<T> {
    const places = isAlone ? this.#limit : 1;
    await new Promise<void>((start) => {
      this.#waiting.push({ places, start });
      // Attempts that run alone go first, because they retry an earlier case that the report is waiting for.
      this.#waiting.sort((a, b) => b.places - a.places);
      this.#startWaiting();
    });
    try {
      if (this.#failure !== null) throw this.#failure.error;
      return await attempt();
    } catch (error) {
      this.#failure ??= { error };
      throw error;
    } finally {
      this.#taken -= places;
      this.#startWaiting();
    }
  }

  #startWaiting(): void {
    for (let next = this.#waiting[0]; next; next = this.#waiting[0]) {
      if (this.#taken + next.places > this.#limit) return;
      this.#taken += next.places;
      this.#waiting.shift();
      next.start();
    }
  }
}
