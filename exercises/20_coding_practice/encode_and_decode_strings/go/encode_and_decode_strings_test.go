package codec_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	answer "exercises/20_coding_practice/encode_and_decode_strings/go"
	"kit/check"
	"kit/problem"
)

var roundTrip = problem.Func("Decode(Encode(%s))", func(strs []string) []string { return decode(encode(strs)) })

func TestRestoresTheStrings(t *testing.T) {
	restores(t, "to", "be", "continued")
}

func TestKeepsEmptyStrings(t *testing.T) {
	restores(t, "")
	restores(t, "", "")
	restores(t, "", "a", "")
}

func TestStringsMayHaveAnyLength(t *testing.T) {
	for length := range 201 {
		restores(t, strings.Repeat("x", length), "z")
	}
}

func TestStringsMayContainMultibyteCharacters(t *testing.T) {
	restores(t, "café", "π€", "日本語", "🙂")
}

func TestStringsMayContainAnyByte(t *testing.T) {
	restores(t, "a,b")
	for code := range 256 {
		b := string([]byte{byte(code)})
		restores(t, b, b+b, "a"+b+b+b+"a")
	}
}

func TestAStringMayLookLikeAMessage(t *testing.T) {
	var message string
	problem.Sequence(t, func(s *problem.Steps) {
		s.Call("Encode", []string{"a", "b"})
		message = encode([]string{"a", "b"})
	})
	restores(t, message[:min(len(message), 200)], "c")
}

func TestRestoresRandomStrings(t *testing.T) {
	for rng, size := range check.Cases(400, 12) {
		alphabet := check.Pick(rng, "012a#:,;/\\| \n\r\x00%\"é", "1#", "2:", "\\,")
		restores(t, problem.Slice(size, func(int) string { return problem.String(rng, rng.IntN(7), alphabet) })...)
	}
}

func TestMessagesCanBeDecodedLaterAndInAnyOrder(t *testing.T) {
	problem.Sequence(t, func(s *problem.Steps) {
		inputs := [][]string{{""}, {"", ""}, {"a,b"}, {"a", "b"}, {"ab"}}
		var sender, receiver answer.Codec
		messages := problem.Slice(len(inputs), func(i int) string {
			s.Call("Encode", inputs[i])
			return sender.Encode(slices.Clone(inputs[i]))
		})
		for _, i := range []int{2, 0, 4, 3, 1, 2} {
			s.Call("Decode", messages[i]).Equal(receiver.Decode(messages[i]), inputs[i])
		}
	})
}

func TestTheMessageHoldsAllTheData(t *testing.T) {
	rng := problem.Rand()
	strs := problem.Slice(100, func(int) string {
		return string(problem.Slice(200, func(int) byte { return byte(rng.Uint32()) }))
	})
	problem.Sequence(t, func(s *problem.Steps) {
		s.Call("Encode", strs)
		if len(encode(strs)) < 100*200/2 {
			problem.Reject("a message that is too short to hold these random bytes, which can't be compressed")
		}
	})
}

func TestManyStringsAreFastEnough(t *testing.T) {
	for _, size := range problem.Growth(t, problem.Linear, 500, 70_000, "strings") {
		strs := problem.Slice(size, func(i int) string { return fmt.Sprintf("%020d", i) })
		var message string
		problem.LargeSequence(t, "Encode strings of 20 digits", func(*problem.Steps) {
			message = encode(slices.Clone(strs))
		})
		problem.LargeSequence(t, "Decode strings of 20 digits", func(s *problem.Steps) {
			if decoded := decode(message); !slices.Equal(decoded, strs) {
				s.Call("Decode", message).Equal(decoded, strs)
			}
		})
	}
}

func encode(strs []string) string    { return new(answer.Codec).Encode(strs) }
func decode(message string) []string { return new(answer.Codec).Decode(message) }

func restores(t *testing.T, strs ...string) {
	t.Helper()
	roundTrip.Call(t, strs).Returns(strs)
}
