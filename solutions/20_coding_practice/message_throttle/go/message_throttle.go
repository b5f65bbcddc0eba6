package throttle

const waitSeconds = 10

type Logger struct {
	printedAt map[string]int
	queue     []string // The keys of printedAt, oldest first.
}

func Constructor() Logger {
	return Logger{printedAt: map[string]int{}}
}

func (l *Logger) ShouldPrintMessage(timestamp int, message string) bool {
	for len(l.queue) > 0 && l.printedAt[l.queue[0]]+waitSeconds <= timestamp {
		delete(l.printedAt, l.queue[0])
		l.queue = l.queue[1:]
	}
	if _, ok := l.printedAt[message]; ok {
		return false
	}
	l.printedAt[message] = timestamp
	l.queue = append(l.queue, message)
	return true
}
