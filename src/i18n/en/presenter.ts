/** Presenter mode. */
export const enPresenter = {
  plan: {
    showCurrent: 'Show the current lecture',
    intro:
      'Choose lessons, scenarios and your own examples, and put them in order. The link opens the first one in presenter mode, and your clicker moves from one to the next.',
    what: 'Lesson or scenario',
    lessons: 'Lessons',
    add: 'Add',
    earlier: (title: string) => `Move “${title}” up`,
    later: (title: string) => `Move “${title}” down`,
    remove: (title: string) => `Remove “${title}”`,
    link: 'Link to this class',
    copy: 'Copy link',
    copied: 'Copied',
    start: 'Start the class',
  },
  ownItem: {
    link: 'Or paste a link to your own run, logs or lesson',
    title: 'Title',
    hideAnswers: 'Hide the answers at first',
    add: 'Insert link',
    notALink:
      'This is not a link to your own run, logs or lesson. Open your example, and copy its link from Share. Built-in lessons and scenarios are in the list above.',
    remote:
      'This link loads a file from a server, so it would not work offline. For a lesson, open the link, and copy a new one from Share.',
    noTitle: 'Type a title for this example.',
    tooLong:
      'This example would make the link to the class too long. Remove another example, or plan a second class.',
  },
  presenterWindow: {
    title: 'Lecturer’s window · Raftarium',
    now: 'Now',
    next: 'Next',
    notes: 'Notes',
    question: 'Question',
    answer: 'Answer',
    whatItShows: 'What it shows',
    skip: 'Skip to the next stop',
    alone:
      'The projector window is loading or was closed. These controls will work again once it is open.',
    order: 'This class',
  },
  end: 'End of class',
  black: 'Black screen. Press any key to return.',
};

export type PresenterWords = typeof enPresenter;
