import { enPresenter, type PresenterWords } from '../en/presenter.js';
import type { Language } from '../languages.js';
import { zhPresenter } from '../zh/presenter.js';

/** The text of presenter mode, loaded with it. */
export const presenterWords: Readonly<Record<Language, PresenterWords>> = {
  en: enPresenter,
  zh: zhPresenter,
};
