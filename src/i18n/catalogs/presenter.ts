import { enPresenter, type PresenterWords } from '../en/presenter.js';
import type { Language } from '../languages.js';
import { zhPresenter } from '../zh/presenter.js';

/** Loaded with presenter mode. */
export const presenterWords: Readonly<Record<Language, PresenterWords>> = {
  en: enPresenter,
  zh: zhPresenter,
};
