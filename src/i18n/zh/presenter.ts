import type { PresenterWords } from '../en/presenter.js';

/** Presenter mode. */
export const zhPresenter: PresenterWords = {
  plan: {
    showCurrent: '显示正在讲的课',
    intro:
      '选择课程、场景和你自己的示例，并排好顺序。打开链接即从第一项开始演示，可用翻页笔逐项切换。',
    what: '课程或场景',
    lessons: '课程',
    add: '添加',
    earlier: (title) => `上移“${title}”`,
    later: (title) => `下移“${title}”`,
    remove: (title) => `移除“${title}”`,
    link: '这堂课的链接',
    copy: '复制链接',
    copied: '已复制',
    start: '开始上课',
  },
  ownItem: {
    link: '或粘贴你自己的运行、日志或课程的链接',
    title: '标题',
    hideAnswers: '先隐藏答案',
    add: '插入链接',
    notALink:
      '这不是你自己的运行、日志或课程的链接。请打开示例，从“分享”中复制链接。内置课程和场景请在上方列表中选择。',
    remote:
      '这个链接需要联网加载文件，无法离线使用。如果是课程，请先打开它，再从“分享”中复制新链接。',
    noTitle: '请为这个示例输入标题。',
    tooLong: '加入这个示例后，这堂课的链接会过长。请移除其他示例，或另外安排一堂课。',
  },
  presenterWindow: {
    title: '教师窗口 · Raftarium',
    now: '当前',
    next: '接下来',
    notes: '备注',
    question: '问题',
    answer: '答案',
    whatItShows: '说明',
    skip: '跳到下一站',
    alone: '投影页面正在加载或已关闭。页面恢复后，这个窗口可以继续使用。',
    order: '这堂课',
  },
  end: '这堂课到此结束',
  black: '黑屏。按任意键返回。',
};
