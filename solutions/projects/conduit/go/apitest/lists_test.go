package apitest

import (
	"slices"
	"testing"
)

func checkTitles(t *testing.T, page response, want ...string) {
	t.Helper()
	var got []string
	for _, article := range page.Articles {
		got = append(got, article.Title)
	}
	if !slices.Equal(got, want) {
		t.Errorf("titles = %q, want %q", got, want)
	}
}

func TestPageStartsAtTheOffsetAndReportsTheTotal(t *testing.T) {
	ada := register(t)
	for _, title := range []string{"One", "Two", "Three", "Four"} {
		ada.publish(title)
	}

	page := ada.send("GET", "/articles?limit=2&offset=1&author="+ada.username, nil, 200)

	checkTitles(t, page, "Three", "Two")
	if page.ArticlesCount != 4 {
		t.Errorf("articlesCount = %d, want 4", page.ArticlesCount)
	}
}

func TestFeedHasOnlyFollowedAuthors(t *testing.T) {
	reader, friend, stranger := register(t), register(t), register(t)
	friend.publish("By a friend")
	stranger.publish("By a stranger")
	reader.send("POST", "/profiles/"+friend.username+"/follow", nil, 200)

	feed := reader.send("GET", "/articles/feed", nil, 200)

	checkTitles(t, feed, "By a friend")
}
